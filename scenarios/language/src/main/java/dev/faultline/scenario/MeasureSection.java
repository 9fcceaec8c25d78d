package dev.faultline.scenario;

import dev.faultline.values.About;
import java.time.Duration;
import org.apiguardian.api.API;

/** When a run is measured. */
@API(status = API.Status.STABLE)
public record MeasureSection(
    @About("The end of the warm-up: what is due earlier does not count.") Duration from) {}
