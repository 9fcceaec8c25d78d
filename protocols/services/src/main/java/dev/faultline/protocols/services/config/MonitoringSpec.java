package dev.faultline.protocols.services.config;

import dev.faultline.values.About;
import dev.faultline.values.Defaults;
import dev.faultline.values.Durations;
import dev.faultline.values.NotSimulated;
import dev.faultline.values.Require;
import dev.faultline.values.Spelled;
import dev.faultline.values.UnknownKeyHint;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A Prometheus server with its alerting rules. */
@NotSimulated({
  "external_labels query_log_file scrape_protocols body_size_limit sample_limit label_limit target_limit",
  "rule_query_offset scrape_failure_log_file label_name_length_limit label_value_length_limit keep_dropped_targets",
  "metric_name_validation_scheme metric_name_escaping_scheme scrape_native_histograms extra_scrape_metrics",
  "convert_classic_histograms_to_nhcb always_scrape_classic_histograms",
  "runtime alerting scrape_config_files storage tracing remote_write remote_read otlp"
})
@NotSimulated(value = "rule_files", see = "alerts")
@NotSimulated(value = "scrape_configs", see = "scrape_interval")
@UnknownKeyHint(
    keys = "global",
    advice = "write its settings, such as scrape_interval, directly here")
public record MonitoringSpec(
    @Spelled("scrape_interval") @About("How often each pod and ingress is scraped; whole seconds.")
        Duration scrapeInterval,
    @Spelled("scrape_timeout")
        @About("How long a scrape may take; if omitted, 10s or the interval if that is shorter.")
        Optional<Duration> scrapeTimeout,
    @Spelled("evaluation_interval") @About("How often the rules are evaluated; whole seconds.")
        Duration evaluationInterval,
    @About("An objective, from which multi-window burn-rate alerts follow.") Optional<Slo> slo,
    @About("Threshold alerts by name; at most 100.") SortedMap<String, AlertRule> alerts) {

  private static final Duration DEFAULT_SCRAPE_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MAX_WINDOW = Duration.ofDays(30);

  @Defaults
  public static final MonitoringSpec DEFAULT =
      new MonitoringSpec(
          Duration.ofMinutes(1),
          Optional.empty(),
          Duration.ofMinutes(1),
          Optional.empty(),
          new TreeMap<>());

  public MonitoringSpec {
    requireWholeSeconds("scrape_interval", scrapeInterval);
    requireWholeSeconds("evaluation_interval", evaluationInterval);
    alerts = ServiceNameValidator.copyOf("alerts", alerts, ServiceNameValidator::requireIdentifier);
    Require.between("alerts", alerts.size(), 0, 100);
    if (scrapeTimeout
        .filter(time -> time.isZero() || time.compareTo(scrapeInterval) > 0)
        .isPresent()) {
      throw new IllegalArgumentException(
          "scrape_timeout: expected more than 0s and at most the scrape_interval of "
              + Durations.format(scrapeInterval));
    }
  }

  static void requireWholeSeconds(String setting, Duration time) {
    if (time.isZero() || time.toNanosPart() != 0 || time.compareTo(MAX_WINDOW) > 0) {
      throw new IllegalArgumentException(
          setting + ": expected whole seconds from 1s to 720h, got " + Durations.format(time));
    }
  }

  public Duration effectiveScrapeTimeout() {
    return scrapeTimeout.orElse(Collections.min(List.of(DEFAULT_SCRAPE_TIMEOUT, scrapeInterval)));
  }
}
