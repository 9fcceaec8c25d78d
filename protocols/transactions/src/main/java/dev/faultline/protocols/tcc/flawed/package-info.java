/** Published bugs of try-confirm-cancel, each a rule that is broken. */
@NullMarked
package dev.faultline.protocols.tcc.flawed;

import org.jspecify.annotations.NullMarked;
