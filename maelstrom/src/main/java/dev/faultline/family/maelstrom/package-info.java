/** The plugins that validate, generate, shrink and explain scenarios of Maelstrom nodes. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.maelstrom;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
