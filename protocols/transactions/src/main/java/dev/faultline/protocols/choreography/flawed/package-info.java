/** Published bugs of choreographed sagas, each a rule that is broken. */
@NullMarked
package dev.faultline.protocols.choreography.flawed;

import org.jspecify.annotations.NullMarked;
