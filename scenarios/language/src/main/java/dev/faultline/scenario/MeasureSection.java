package dev.faultline.scenario;

import dev.faultline.values.About;
import java.time.Duration;

/** The {@code measure} section: the part of a run that metrics cover. */
public record MeasureSection(
    @About("The end of the warm-up; operations scheduled earlier are not measured.")
        Duration from) {}
