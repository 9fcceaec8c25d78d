/** What a protocol is written against: nodes, their context, timers, clients, and their lives. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.node;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
