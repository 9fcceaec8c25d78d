/** The published bugs that built-in protocols can enable. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.simulation.flaw;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
