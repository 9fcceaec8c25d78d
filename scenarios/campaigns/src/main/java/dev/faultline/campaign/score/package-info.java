/** Scores the fuzzer: how quickly it finds known bugs, and whether it raises false alarms. */
@API(status = API.Status.INTERNAL)
@NullMarked
package dev.faultline.campaign.score;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
