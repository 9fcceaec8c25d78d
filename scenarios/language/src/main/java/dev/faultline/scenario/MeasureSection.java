package dev.faultline.scenario;

import dev.faultline.values.About;
import java.time.Duration;
import org.apiguardian.api.API;

/** The {@code measure} section: the part of a run that metrics cover. */
@API(status = API.Status.STABLE)
public record MeasureSection(
    @About("The end of the warm-up; operations scheduled earlier are not measured.")
        Duration from) {}
