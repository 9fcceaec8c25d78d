/** Breadth-first search over global states, with each node's transitions computed only once. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.explore.search;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
