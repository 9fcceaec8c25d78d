/** Links between nodes: loss, delay, duplication, corruption, cuts and clogs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.network;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
