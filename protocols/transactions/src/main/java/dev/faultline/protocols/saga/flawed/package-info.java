/** Published bugs of sagas, each a rule that is broken. */
@NullMarked
package dev.faultline.protocols.saga.flawed;

import org.jspecify.annotations.NullMarked;
