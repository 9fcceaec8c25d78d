package dev.faultline.scenario;

import dev.faultline.values.About;
import java.time.Duration;

/** When a run is measured. */
public record MeasureSection(
    @About("The end of the warm-up: what is due earlier does not count.") Duration from) {}
