/** The plugins that write, validate, generate and shrink scenarios of Maelstrom nodes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.maelstrom;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
