/**
 * Streams JSON, EDN and text logs as plain values: null, booleans, numbers, strings, lists, sets
 * and maps. Integers are {@code Long} where they fit, and EDN keywords are strings without a colon.
 */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.histories.syntax;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
