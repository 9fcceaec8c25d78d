/** Exhaustive search: tries every order of events of a small scenario, within stated bounds. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.explore;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
