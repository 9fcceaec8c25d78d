package dev.faultline.reports;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lays out the lanes of a chart: narrow rows above the plots that label faults, the recovery phase,
 * leaders, outages and violations without covering the data or each other.
 *
 * <p>Each fault has its own label if all fit into a few lanes. Otherwise each kind of fault gets
 * one lane, named with the kind and a count. Positions are in pixels from the left edge of the
 * plots.
 *
 * @param names the name beside each lane, from the top
 * @param bars the bars in the lanes
 * @param levels the gauge curves
 * @param captions texts that describe the gauges below them
 */
record AnnotationLaneLayout(
    List<String> names, List<Bar> bars, List<Gauge> levels, List<Caption> captions) {
  /** The padding on each side of a label. */
  static final double GAP = 4;

  /** The minimum width of a bar. */
  static final double MIN_WIDTH = 3;

  /**
   * The number of lanes that a gauge occupies: one text line for its name and one for its maximum.
   */
  static final int LANES_PER_GAUGE = 2;

  /**
   * The maximum number of gauges shown, so that the plots still have room at the default chart
   * height.
   */
  static final int MAX_GAUGES = 5;

  /**
   * The maximum number of lanes before gauges are drawn compactly. This many lanes take a quarter
   * of the default chart height.
   */
  static final int MAX_ROOMY_LANES = 6;

  /** The distance between the two lines of a gauge's label, in lanes. */
  private static final double LINE_SPACING = 0.72;

  private static final int MAX_FAULT_LANES = 5;
  private static final int MAX_VIOLATION_LANES = 3;
  private static final int MAX_LABELS = 60;
  private static final double MAX_NAME_WIDTH = ChartStyle.LEFT - 12;
  private static final double MAX_CAPTION_WIDTH = ChartStyle.PLOT_WIDTH - 2 * GAP;
  private static final double MAX_LABEL_WIDTH = 230;
  private static final double MIN_LABEL_WIDTH = 40;
  private static final Pattern PER = Pattern.compile("Per([A-Z])");

  enum SpanType {
    FAULT,
    SKIPPED_FAULT,
    WARM_UP,
    RECOVERY,
    LEADER,
    /** A node that leads in a term that already had another leader. */
    SECOND_LEADER,
    OUTAGE,
    VIOLATION
  }

  /**
   * A time interval to draw.
   *
   * @param kind the fault kind, by which many faults are grouped into lanes; or a leader's name
   * @param label empty for none
   */
  record Span(SpanType type, String kind, String label, double from, double to) {
    Span {
      to = Math.max(to, from + MIN_WIDTH);
    }
  }

  /**
   * A span that is placed in a lane.
   *
   * @param text as much of the label as fits; may be empty
   * @param textX the left edge of the text
   */
  record Bar(int lane, Span span, String text, double textX) {}

  /**
   * A gauge curve that starts at the given lane.
   *
   * @param isCompact whether it takes one lane, with its maximum in a caption, instead of {@link
   *     #LANES_PER_GAUGE}
   */
  record Gauge(int lane, GaugeLane curve, boolean isCompact) {}

  /** A text that has a lane to itself, so that it covers no curve. */
  record Caption(int lane, String text) {}

  /**
   * Arranges time spans in lanes, with faults at the top and violations at the bottom, next to the
   * plots.
   *
   * @param spans in order of time
   * @param widthOf the width of a label in pixels
   */
  static AnnotationLaneLayout of(List<Span> spans, ToDoubleFunction<String> widthOf) {
    return of(spans, List.of(), 0, widthOf);
  }

  /**
   * Arranges time spans and gauge curves in lanes, with the gauges between the leaders and the
   * outages. Each gauge gets only one lane if there would otherwise be more than {@link
   * #MAX_ROOMY_LANES} lanes.
   */
  static AnnotationLaneLayout of(
      List<Span> spans, List<GaugeLane> curves, int maxGauges, ToDoubleFunction<String> widthOf) {
    AnnotationLaneLayout roomy = of(spans, curves, maxGauges, false, widthOf);
    return roomy.count() <= MAX_ROOMY_LANES ? roomy : of(spans, curves, maxGauges, true, widthOf);
  }

  private static AnnotationLaneLayout of(
      List<Span> spans,
      List<GaugeLane> curves,
      int maxGauges,
      boolean compact,
      ToDoubleFunction<String> widthOf) {
    List<Span> faults = only(spans, SpanType.FAULT, SpanType.SKIPPED_FAULT);
    List<Span> phases = only(spans, SpanType.WARM_UP, SpanType.RECOVERY);
    List<String> names = new ArrayList<>();
    List<Bar> bars = new ArrayList<>();
    // The recovery phase follows all faults, so it can share their lanes if they are labelled.
    List<Span> both = Stream.concat(faults.stream(), phases.stream()).toList();
    Optional<Placement> labelled = Placement.labelled(both, MAX_FAULT_LANES, widthOf);
    if (labelled.isPresent()) {
      addAll(labelled.get(), faults.isEmpty() ? "" : "faults", names, bars);
    } else {
      addKinds(faults, names, bars, widthOf);
      addAll(Placement.crowded(phases, 1, names.size(), widthOf), "", names, bars);
    }
    addLeaders(only(spans, SpanType.LEADER), "leader (term)", names, bars, widthOf);
    addLeaders(only(spans, SpanType.SECOND_LEADER), "second leader", names, bars, widthOf);
    List<GaugeLane> shown = curves.subList(0, Math.min(curves.size(), maxGauges));
    List<Caption> captions = new ArrayList<>();
    List<Gauge> levels =
        compact
            ? addCompactGauges(shown, names, captions, widthOf)
            : addGauges(shown, names, captions, widthOf);
    if (curves.size() > maxGauges) {
      names.add("+ " + Units.count(curves.size() - maxGauges, "gauge"));
    }
    addAll(
        Placement.crowded(only(spans, SpanType.OUTAGE), 1, names.size(), widthOf),
        "outages",
        names,
        bars);
    addAll(
        Placement.crowded(
            only(spans, SpanType.VIOLATION), MAX_VIOLATION_LANES, names.size(), widthOf),
        "violations",
        names,
        bars);
    return new AnnotationLaneLayout(
        List.copyOf(names), List.copyOf(bars), List.copyOf(levels), List.copyOf(captions));
  }

  private static List<Span> only(List<Span> spans, SpanType... types) {
    return spans.stream().filter(span -> List.of(types).contains(span.type())).toList();
  }

  /**
   * Returns the vertical centre of a lane's name, in lanes from the top. The two lines of a gauge's
   * name are drawn closer together, so that they read as one label.
   */
  double nameCentre(int lane) {
    for (Gauge level : levels) {
      if (!level.isCompact() && (lane == level.lane() || lane == level.lane() + 1)) {
        return level.lane() + 1 + (lane - level.lane() - 0.5) * LINE_SPACING;
      }
    }
    return lane + 0.5;
  }

  int count() {
    return names.size();
  }

  private static void addAll(Placement placement, String name, List<String> names, List<Bar> bars) {
    for (int i = 0; i < placement.lanes(); i++) {
      names.add(i == 0 ? name : "");
    }
    bars.addAll(placement.bars());
  }

  private static void addLeaders(
      List<Span> leaders,
      String name,
      List<String> names,
      List<Bar> bars,
      ToDoubleFunction<String> widthOf) {
    if (!leaders.isEmpty()) {
      bars.addAll(LeaderLane.of(leaders, names.size(), widthOf));
      names.add(name);
    }
  }

  /**
   * Adds two lanes for each gauge. The gauge's maximum is printed below its name, where it does not
   * cover the curve.
   */
  private static List<Gauge> addGauges(
      List<GaugeLane> curves,
      List<String> names,
      List<Caption> captions,
      ToDoubleFunction<String> widthOf) {
    List<Gauge> levels = new ArrayList<>();
    for (GaugeLane curve : curves) {
      if (!curve.note().isEmpty()) {
        addCaption(curve.note(), names, captions, widthOf);
      }
      levels.add(new Gauge(names.size(), curve, false));
      names.add(name(curve, widthOf));
      names.add("(max " + curve.greatest() + ")");
    }
    return levels;
  }

  /**
   * Adds one lane for each gauge, with its maximum in a caption above. Adjacent gauges share a
   * caption as long as the text fits and their names are distinct.
   */
  private static List<Gauge> addCompactGauges(
      List<GaugeLane> curves,
      List<String> names,
      List<Caption> captions,
      ToDoubleFunction<String> widthOf) {
    List<Gauge> levels = new ArrayList<>();
    int from = 0;
    while (from < curves.size()) {
      int to = from + 1;
      while (to < curves.size() && canShareCaption(curves.subList(from, to + 1), widthOf)) {
        to++;
      }
      addCaption(caption(curves.subList(from, to)), names, captions, widthOf);
      for (GaugeLane curve : curves.subList(from, to)) {
        levels.add(new Gauge(names.size(), curve, true));
        names.add(name(curve, widthOf));
      }
      from = to;
    }
    return levels;
  }

  /** Shortens a name that is too wide: {@code sessionsPerClient} to {@code sessions/client}. */
  private static String name(GaugeLane curve, ToDoubleFunction<String> widthOf) {
    String name = curve.name();
    if (widthOf.applyAsDouble(name) > MAX_NAME_WIDTH) {
      name = PER.matcher(name).replaceAll(per -> "/" + per.group(1).toLowerCase(Locale.ROOT));
    }
    return LabelTextFitter.shorten(name, MAX_NAME_WIDTH, widthOf);
  }

  private static boolean canShareCaption(List<GaugeLane> curves, ToDoubleFunction<String> widthOf) {
    return curves.stream().map(GaugeLane::name).distinct().count() == curves.size()
        && widthOf.applyAsDouble(caption(curves)) <= MAX_CAPTION_WIDTH;
  }

  private static String caption(List<GaugeLane> curves) {
    return String.join(Units.DOT, curves.stream().map(GaugeLane::inWords).toList());
  }

  private static void addCaption(
      String text, List<String> names, List<Caption> captions, ToDoubleFunction<String> widthOf) {
    captions.add(
        new Caption(names.size(), LabelTextFitter.shorten(text, MAX_CAPTION_WIDTH, widthOf)));
    names.add("");
  }

  /** Adds a lane per fault kind, the most frequent first; surplus kinds share the last lane. */
  private static void addKinds(
      List<Span> faults, List<String> names, List<Bar> bars, ToDoubleFunction<String> widthOf) {
    Map<String, List<Span>> kinds = new LinkedHashMap<>();
    for (Span fault : faults) {
      kinds.computeIfAbsent(fault.kind(), kind -> new ArrayList<>()).add(fault);
    }
    List<List<Span>> byCount = new ArrayList<>(kinds.values());
    byCount.sort(Comparator.comparingInt((List<Span> spans) -> spans.size()).reversed());
    int own = byCount.size() <= MAX_FAULT_LANES ? byCount.size() : MAX_FAULT_LANES - 1;
    for (List<Span> spans : byCount.subList(0, own)) {
      addKind(spans.getFirst().kind(), spans, names, bars, widthOf);
    }
    if (own < byCount.size()) {
      List<Span> others = new ArrayList<>();
      byCount.subList(own, byCount.size()).forEach(others::addAll);
      others.sort(Comparator.comparingDouble(Span::from));
      addKind("other", others, names, bars, widthOf);
    }
  }

  /**
   * Adds one lane for all faults of one kind. Bars that touch are merged, because they have no
   * labels to tell them apart.
   */
  private static void addKind(
      String kind,
      List<Span> faults,
      List<String> names,
      List<Bar> bars,
      ToDoubleFunction<String> widthOf) {
    Span last = faults.getFirst();
    for (Span fault : faults) {
      if (fault.from() < last.to() + 1 && fault.type() == last.type()) {
        double to = Math.max(last.to(), fault.to());
        last = new Span(last.type(), kind, "", last.from(), to);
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

    /** Places every span with its label, or returns empty if they do not fit. */
    static Optional<Placement> labelled(
        List<Span> spans, int maxLanes, ToDoubleFunction<String> widthOf) {
      Placement placement = new Placement(maxLanes, 0, widthOf);
      return placement.placeAll(spans) ? Optional.of(placement) : Optional.empty();
    }

    /** Labels every span if possible; otherwise uses one lane and only the labels that fit. */
    static Placement crowded(
        List<Span> spans, int maxLanes, int firstLane, ToDoubleFunction<String> widthOf) {
      Placement placement = new Placement(maxLanes, firstLane, widthOf);
      if (!placement.placeAll(spans)) {
        placement.taken.clear();
        placement.bars.clear();
        placement.squeeze(spans);
      }
      return placement;
    }

    int lanes() {
      return taken.size();
    }

    List<Bar> bars() {
      return bars;
    }

    private boolean placeAll(List<Span> spans) {
      return spans.size() <= MAX_LABELS && spans.stream().allMatch(this::place);
    }

    private boolean place(Span span) {
      String label = LabelTextFitter.shorten(span.label(), MAX_LABEL_WIDTH, widthOf);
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
     * Puts all spans into one lane, and labels those that have room. Space is reserved for all bars
     * before any label is placed, so that no bar covers a label.
     */
    private void squeeze(List<Span> spans) {
      spans.forEach(span -> take(0, span.from(), span.to()));
      for (Span span : spans) {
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
