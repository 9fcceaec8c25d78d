/** The score: how soon known bugs are found, and whether correct systems are left in peace. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.score;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
