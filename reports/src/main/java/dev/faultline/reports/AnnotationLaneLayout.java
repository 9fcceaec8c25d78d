package dev.faultline.reports;

import dev.faultline.reports.plot.ChartStyle;
import dev.faultline.reports.plot.LabelTextFitter;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lays out the lanes of a chart: narrow rows above the plots that label faults, the recovery phase,
 * leaders, outages and violations without covering the data or each other. Each fault has its own
 * label if all fit into a few lanes; otherwise each kind of fault gets one lane, named with the
 * kind and a count. Positions are in pixels from the left edge of the plots.
 *
 * @param names the name beside each lane, from the top
 * @param captions texts that describe the gauges below them
 */
record AnnotationLaneLayout(
    List<String> names, List<Bar> bars, List<Gauge> gauges, List<Caption> captions) {
  /** The padding on each side of a label. */
  static final double GAP = 4;

  static final double MIN_WIDTH = 3;

  /** A gauge takes two lanes: one text line for its name and one for its maximum. */
  static final int LANES_PER_GAUGE = 2;

  /** More gauges than this would leave too little of the default chart height to the plots. */
  static final int MAX_GAUGES = 5;

  /** With more lanes than this (a quarter of the default height), gauges get one lane each. */
  static final int MAX_ROOMY_LANES = 6;

  /** The distance between the two lines of a gauge's label, in lanes. */
  private static final double LINE_SPACING = 0.72;

  private static final int MAX_FAULT_LANES = 5;
  private static final int MAX_OUTAGE_LANES = 4;
  private static final int MAX_VIOLATION_LANES = 3;
  private static final int MAX_LABELS = 60;
  private static final double MAX_NAME_WIDTH = ChartStyle.LEFT - 12;
  private static final double MAX_CAPTION_WIDTH = ChartStyle.PLOT_WIDTH - 2 * GAP;
  private static final double MAX_LABEL_WIDTH = 230;
  private static final double MIN_LABEL_WIDTH = 40;
  private static final Pattern PER = Pattern.compile("Per([A-Z])");
  private static final Pattern WORD_START = Pattern.compile("(?<=[a-z])(?=[A-Z])");

  enum SpanType {
    FAULT,
    SKIPPED_FAULT,
    WARM_UP,
    RECOVERY,
    LEADER,
    /** A node that leads in a term that already had another leader. */
    SECOND_LEADER,
    OUTAGE,
    PARTIAL_OUTAGE,
    /** Stands for the outages of a compared run that had none. */
    NO_OUTAGE,
    /** Windows in which some operations did not succeed. */
    LOSS,
    VIOLATION
  }

  /**
   * A labelled time interval.
   *
   * @param kind the kind of a fault or the name of a leader
   * @param run in a comparison, the index of the only run that has it
   */
  record Span(SpanType type, String kind, String label, double from, double to, OptionalInt run) {
    Span {
      to = Math.max(to, from + MIN_WIDTH);
    }

    Span(SpanType type, String kind, String label, double from, double to) {
      this(type, kind, label, from, to, OptionalInt.empty());
    }

    Span inRun(int index) {
      return new Span(type, kind, label, from, to, OptionalInt.of(index));
    }
  }

  /** A span in its lane; {@code text} is the part of the label that fits, from {@code textX}. */
  record Bar(int lane, Span span, String text, double textX) {}

  /** A gauge's curve; if compact, it has one lane only, and its maximum is in a caption. */
  record Gauge(int lane, GaugeSparkline curve, boolean isCompact) {}

  /** A text that has a lane to itself, so that it covers no curve. */
  record Caption(int lane, String text) {}

  /**
   * Arranges lanes from the top: faults, leaders, gauges, outages, violations.
   *
   * @param spans in time order
   * @param widthOf measures a label in pixels
   */
  static AnnotationLaneLayout of(
      List<Span> spans,
      List<GaugeSparkline> curves,
      int maxGauges,
      ToDoubleFunction<String> widthOf) {
    AnnotationLaneLayout roomy = new Builder(widthOf).build(spans, curves, maxGauges, false);
    return roomy.count() <= MAX_ROOMY_LANES
        ? roomy
        : new Builder(widthOf).build(spans, curves, maxGauges, true);
  }

  /**
   * Returns the vertical centre of a lane's name, in lanes from the top. The two lines of a gauge's
   * name are drawn closer together, so that they read as one label.
   */
  double nameCentre(int lane) {
    for (Gauge gauge : gauges) {
      if (!gauge.isCompact() && (lane == gauge.lane() || lane == gauge.lane() + 1)) {
        return gauge.lane() + 1 + (lane - gauge.lane() - 0.5) * LINE_SPACING;
      }
    }
    return lane + 0.5;
  }

  int count() {
    return names.size();
  }

  /** Adds lanes from the top down. */
  private static final class Builder {
    private final List<String> names = new ArrayList<>();
    private final List<Bar> bars = new ArrayList<>();
    private final List<Gauge> gauges = new ArrayList<>();
    private final List<Caption> captions = new ArrayList<>();
    private final ToDoubleFunction<String> widthOf;

    Builder(ToDoubleFunction<String> widthOf) {
      this.widthOf = widthOf;
    }

    AnnotationLaneLayout build(
        List<Span> spans, List<GaugeSparkline> curves, int maxGauges, boolean compact) {
      addFaultsAndPhases(spans);
      addLeaders("leader (term)", only(spans, SpanType.LEADER));
      addLeaders("second leader", only(spans, SpanType.SECOND_LEADER));
      byRun(spans, SpanType.LEADER).forEach((run, own) -> addLeaders(run + ": leader", own));
      byRun(spans, SpanType.SECOND_LEADER)
          .forEach((run, own) -> addLeaders(run + ": second leader", own));
      List<GaugeSparkline> shown = curves.subList(0, Math.min(curves.size(), maxGauges));
      if (compact) {
        addCompactGauges(shown);
      } else {
        shown.forEach(this::addGauge);
      }
      if (curves.size() > maxGauges) {
        names.add("+ " + NumberFormats.count(curves.size() - maxGauges, "gauge"));
      }
      addCrowded("outages", only(spans, SpanType.OUTAGE), 1);
      addCrowded("partial outages", only(spans, SpanType.PARTIAL_OUTAGE), MAX_OUTAGE_LANES);
      byRun(spans, SpanType.OUTAGE, SpanType.PARTIAL_OUTAGE, SpanType.NO_OUTAGE)
          .forEach((run, own) -> addCrowded(run + ": outages", own, 1));
      addCrowded("not successful", only(spans, SpanType.LOSS), 1);
      addCrowded("violations", only(spans, SpanType.VIOLATION), MAX_VIOLATION_LANES);
      return new AnnotationLaneLayout(
          List.copyOf(names), List.copyOf(bars), List.copyOf(gauges), List.copyOf(captions));
    }

    private static List<Span> only(List<Span> spans, SpanType... types) {
      return spans.stream()
          .filter(span -> span.run().isEmpty() && List.of(types).contains(span.type()))
          .toList();
    }

    /** Groups the spans of compared runs by the numbers that the legend gives them. */
    private static Map<Integer, List<Span>> byRun(List<Span> spans, SpanType... types) {
      return spans.stream()
          .filter(span -> span.run().isPresent() && List.of(types).contains(span.type()))
          .collect(
              Collectors.groupingBy(
                  span -> span.run().orElseThrow() + 1, TreeMap::new, Collectors.toList()));
    }

    private void addFaultsAndPhases(List<Span> spans) {
      List<Span> faults = only(spans, SpanType.FAULT, SpanType.SKIPPED_FAULT);
      List<Span> phases = only(spans, SpanType.WARM_UP, SpanType.RECOVERY);
      // The recovery phase follows all faults, so it can share their lanes if they are labelled.
      Placement labelled = new Placement(MAX_FAULT_LANES, 0, widthOf);
      if (labelled.placeAll(Stream.concat(faults.stream(), phases.stream()).toList())) {
        add(faults.isEmpty() ? "" : "faults", labelled);
      } else {
        addKinds(faults);
        addCrowded("", phases, 1);
      }
    }

    /** Labels every span if possible; otherwise uses one lane and only the labels that fit. */
    private void addCrowded(String name, List<Span> spans, int maxLanes) {
      Placement placement = new Placement(maxLanes, names.size(), widthOf);
      if (!placement.placeAll(spans)) {
        placement.squeeze(spans);
      }
      add(name, placement);
    }

    private void add(String name, Placement placement) {
      for (int i = 0; i < placement.taken.size(); i++) {
        names.add(i == 0 ? name : "");
      }
      bars.addAll(placement.bars);
    }

    private void addLeaders(String name, List<Span> leaders) {
      if (!leaders.isEmpty()) {
        bars.addAll(LeaderTimeline.of(leaders, names.size(), widthOf));
        names.add(name);
      }
    }

    /** Adds two lanes for a gauge; its maximum goes below its name, clear of the curve. */
    private void addGauge(GaugeSparkline curve) {
      List<String> lines = nameLines(curve);
      if (lines.size() > 1) {
        // The name takes both lines, so the maximum moves to the caption.
        addCaption(curve.describe());
      } else if (!curve.note().isEmpty()) {
        addCaption(curve.note());
      }
      gauges.add(new Gauge(names.size(), curve, false));
      names.add(lines.getFirst());
      names.add(lines.size() > 1 ? lines.getLast() : "(max " + curve.greatest() + ")");
    }

    /** Adds one lane per gauge, with its maximum in a caption that adjacent gauges may share. */
    private void addCompactGauges(List<GaugeSparkline> curves) {
      int from = 0;
      while (from < curves.size()) {
        int to = from + 1;
        while (to < curves.size() && canShareCaption(curves.subList(from, to + 1))) {
          to++;
        }
        addCaption(caption(curves.subList(from, to)));
        for (GaugeSparkline curve : curves.subList(from, to)) {
          gauges.add(new Gauge(names.size(), curve, true));
          names.add(nameLines(curve).getFirst());
        }
        from = to;
      }
    }

    /**
     * Shortens a name that is too wide, {@code requestsPerServer} to {@code requests/server}, or
     * else breaks it after its first word.
     */
    private List<String> nameLines(GaugeSparkline curve) {
      String name = curve.name();
      if (widthOf.applyAsDouble(name) > MAX_NAME_WIDTH) {
        name = PER.matcher(name).replaceAll(per -> "/" + per.group(1).toLowerCase(Locale.ROOT));
      }
      Stream<String> lines =
          widthOf.applyAsDouble(name) > MAX_NAME_WIDTH
              ? Arrays.stream(WORD_START.split(name, 2)).map(line -> line.toLowerCase(Locale.ROOT))
              : Stream.of(name);
      return lines.map(line -> LabelTextFitter.shorten(line, MAX_NAME_WIDTH, widthOf)).toList();
    }

    private boolean canShareCaption(List<GaugeSparkline> curves) {
      return curves.stream().map(GaugeSparkline::name).distinct().count() == curves.size()
          && widthOf.applyAsDouble(caption(curves)) <= MAX_CAPTION_WIDTH;
    }

    private static String caption(List<GaugeSparkline> curves) {
      return String.join(ChartStyle.DOT, curves.stream().map(GaugeSparkline::describe).toList());
    }

    private void addCaption(String text) {
      captions.add(
          new Caption(names.size(), LabelTextFitter.shorten(text, MAX_CAPTION_WIDTH, widthOf)));
      names.add("");
    }

    /** Adds a lane per fault kind, the most frequent first; surplus kinds share the last lane. */
    private void addKinds(List<Span> faults) {
      Map<String, List<Span>> kinds = new LinkedHashMap<>();
      for (Span fault : faults) {
        kinds.computeIfAbsent(fault.kind(), kind -> new ArrayList<>()).add(fault);
      }
      List<List<Span>> byCount = new ArrayList<>(kinds.values());
      byCount.sort(Comparator.comparingInt((List<Span> spans) -> spans.size()).reversed());
      int own = byCount.size() <= MAX_FAULT_LANES ? byCount.size() : MAX_FAULT_LANES - 1;
      for (List<Span> spans : byCount.subList(0, own)) {
        addKind(spans.getFirst().kind(), spans);
      }
      if (own < byCount.size()) {
        List<Span> others = new ArrayList<>();
        byCount.subList(own, byCount.size()).forEach(others::addAll);
        others.sort(Comparator.comparingDouble(Span::from));
        addKind("other", others);
      }
    }

    /**
     * Adds one lane for the faults of one kind. Its bars have no labels, so touching ones merge.
     */
    private void addKind(String kind, List<Span> faults) {
      Span last = faults.getFirst();
      for (Span fault : faults) {
        if (fault.from() < last.to() + 1 && fault.type() == last.type()) {
          last = new Span(last.type(), kind, "", last.from(), Math.max(last.to(), fault.to()));
        } else {
          bars.add(new Bar(names.size(), last, "", 0));
          last = fault;
        }
      }
      bars.add(new Bar(names.size(), last, "", 0));
      String count = " ×" + faults.size();
      double room = MAX_NAME_WIDTH - widthOf.applyAsDouble(count);
      names.add(LabelTextFitter.shorten(kind, room, widthOf) + count);
    }
  }

  /** Assigns each span to the first lane that has room for it. */
  private static final class Placement {
    private final int maxLanes;
    private final int firstLane;
    private final ToDoubleFunction<String> widthOf;
    private final List<List<double[]>> taken = new ArrayList<>();
    private final List<Bar> bars = new ArrayList<>();

    private Placement(int maxLanes, int firstLane, ToDoubleFunction<String> widthOf) {
      this.maxLanes = maxLanes;
      this.firstLane = firstLane;
      this.widthOf = widthOf;
    }

    /** Places every span with its label; returns false if they do not fit. */
    boolean placeAll(List<Span> spans) {
      return spans.size() <= MAX_LABELS && spans.stream().allMatch(this::place);
    }

    private boolean place(Span span) {
      // The label of a partial outage ends with its share of the load, which must not be cut off.
      double most = (span.type() == SpanType.PARTIAL_OUTAGE ? 2 : 1) * MAX_LABEL_WIDTH;
      String label = LabelTextFitter.shorten(span.label(), most, widthOf);
      for (int lane = 0; lane < maxLanes; lane++) {
        if (inside(span, label, lane) || after(span, label, lane) || before(span, label, lane)) {
          return true;
        }
      }
      double room = span.to() - span.from() - 2 * GAP;
      String shorter = room < MIN_LABEL_WIDTH ? "" : LabelTextFitter.shorten(label, room, widthOf);
      for (int lane = 0; lane < maxLanes && !shorter.isEmpty(); lane++) {
        if (inside(span, shorter, lane)) {
          return true;
        }
      }
      return false;
    }

    /**
     * Starts over with all spans in one lane, and labels those that have room. Space is reserved
     * for all bars before any label is placed, so that no bar covers a label.
     */
    void squeeze(List<Span> spans) {
      taken.clear();
      bars.clear();
      spans.forEach(span -> take(0, span.from(), span.to()));
      for (Span span : spans) {
        if (spans.size() <= MAX_LABELS && hasRoomInside(span, spans)) {
          bars.add(new Bar(firstLane, span, span.label(), span.from() + GAP));
          continue;
        }
        double begin = span.to() + GAP;
        double end = begin + widthOf.applyAsDouble(span.label()) + GAP;
        boolean fits =
            spans.size() <= MAX_LABELS && end <= ChartStyle.PLOT_WIDTH && isFree(0, span.to(), end);
        if (fits) {
          take(0, span.to(), end);
        }
        bars.add(new Bar(firstLane, span, fits ? span.label() : "", begin));
      }
    }

    private boolean hasRoomInside(Span span, List<Span> all) {
      double end = span.from() + widthOf.applyAsDouble(span.label()) + 2 * GAP;
      return end <= span.to()
          && all.stream()
                  .filter(other -> other.from() < end && other.to() > span.from() + GAP)
                  .count()
              == 1;
    }

    private boolean inside(Span span, String text, int lane) {
      return widthOf.applyAsDouble(text) + 2 * GAP <= span.to() - span.from()
          && put(lane, span.from(), span.to(), span, text, span.from() + GAP);
    }

    private boolean after(Span span, String text, int lane) {
      double end = span.to() + widthOf.applyAsDouble(text) + 2 * GAP;
      return end <= ChartStyle.PLOT_WIDTH
          && put(lane, span.from(), end, span, text, span.to() + GAP);
    }

    private boolean before(Span span, String text, int lane) {
      double begin = span.from() - widthOf.applyAsDouble(text) - 2 * GAP;
      return begin >= 0 && put(lane, begin, span.to(), span, text, begin + GAP);
    }

    private boolean put(int lane, double from, double to, Span span, String text, double textX) {
      if (!isFree(lane, from, to)) {
        return false;
      }
      take(lane, from, to);
      bars.add(new Bar(firstLane + lane, span, text, textX));
      return true;
    }

    private boolean isFree(int lane, double from, double to) {
      return lane >= taken.size()
          || taken.get(lane).stream().noneMatch(place -> from < place[1] && place[0] < to);
    }

    private void take(int lane, double from, double to) {
      while (taken.size() <= lane) {
        taken.add(new ArrayList<>());
      }
      taken.get(lane).add(new double[] {from, to});
    }
  }
}
