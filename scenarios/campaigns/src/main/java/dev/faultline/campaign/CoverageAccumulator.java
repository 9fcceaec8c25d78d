package dev.faultline.campaign;

import dev.faultline.campaign.run.FactCounts;
import dev.faultline.campaign.run.SeedRun;
import dev.faultline.check.CheckResult;
import java.util.Collection;
import java.util.SortedMap;
import java.util.TreeMap;

/** Accumulates the coverage of the seeds of a campaign. */
public final class CoverageAccumulator {
  private final SortedMap<String, Long> facts = new TreeMap<>();
  private final SortedMap<String, Coverage.Sign> signs = new TreeMap<>();
  private final SortedMap<String, Long> checks = new TreeMap<>();

  /** Starts at zero for each kind of fact that the system is known to report. */
  public CoverageAccumulator(Collection<String> kinds) {
    kinds.forEach(kind -> facts.put(kind, 0L));
  }

  public void add(SeedRun run) {
    run.census().facts().keySet().forEach(kind -> facts.merge(kind, 1L, Long::sum));
    run.census().signs().forEach(this::add);
    run.result().checks().forEach(this::add);
  }

  /** Adds the coverage of other seeds. */
  void add(Coverage other) {
    other.facts().forEach((kind, seeds) -> facts.merge(kind, seeds, Long::sum));
    other.signs().forEach(this::add);
    other.checks().forEach((check, seeds) -> checks.merge(check, seeds, Long::sum));
  }

  private void add(FactCounts.Sign sign) {
    add(sign.name(), new Coverage.Sign(sign.required(), sign.happened() ? 1 : 0));
  }

  private void add(String name, Coverage.Sign sign) {
    signs.merge(
        name,
        sign,
        (before, now) ->
            new Coverage.Sign(before.required() || now.required(), before.seeds() + now.seeds()));
  }

  private void add(CheckResult check) {
    checks.merge(check.name(), check.evaluations() > 0 ? 1L : 0L, Long::sum);
  }

  public Coverage coverage() {
    return new Coverage(facts, signs, checks);
  }
}
