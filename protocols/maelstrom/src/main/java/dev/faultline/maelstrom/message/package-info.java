/** Maelstrom's messages: their JSON, the schemas of replies, and error codes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.message;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
