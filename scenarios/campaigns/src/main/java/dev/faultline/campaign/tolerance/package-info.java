/** What a protocol tolerates, tried just inside and just beyond each bound. */
@NullMarked
package dev.faultline.campaign.tolerance;

import org.jspecify.annotations.NullMarked;
