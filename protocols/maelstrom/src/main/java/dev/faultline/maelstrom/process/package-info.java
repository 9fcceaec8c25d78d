/** What a simulated node and its process exchange: one request and one response for each event. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.process;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
