/** Campaigns find the known flaws of every protocol, and blame no correct one. */
@NullMarked
package dev.faultline.campaigns;

import org.jspecify.annotations.NullMarked;
