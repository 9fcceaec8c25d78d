/** Choreographed sagas under their name: their services, budget and recovery bound. */
@NullMarked
package dev.faultline.protocols.choreography.system;

import org.jspecify.annotations.NullMarked;
