/** The key-value stores and the timestamp oracle that Maelstrom offers to nodes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.maelstrom.services;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
