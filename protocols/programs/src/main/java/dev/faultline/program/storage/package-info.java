/** A node's files as data: the tree, the changes to it, and what a power loss leaves of them. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.program.storage;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
