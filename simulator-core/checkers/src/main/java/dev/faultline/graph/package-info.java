/** Directed graphs over {@code int} vertices, for the history checkers. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.graph;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
