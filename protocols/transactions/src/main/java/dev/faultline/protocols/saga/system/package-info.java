/** Sagas under their name: their services, budget and recovery bound. */
@NullMarked
package dev.faultline.protocols.saga.system;

import org.jspecify.annotations.NullMarked;
