/** What the scenario tools need for unmodified Java programs. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.family.programs;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
