/** Published bugs of try-confirm-cancel; each overrides one rule. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.protocols.tcc.flawed;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
