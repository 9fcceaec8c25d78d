package dev.faultline.scenario.form;

import dev.faultline.random.Distribution;
import dev.faultline.values.Capacity;
import dev.faultline.values.Drift;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.Rate;
import dev.faultline.values.Share;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/**
 * @deprecated Use {@link Codecs}.
 */
@Deprecated
public final class Forms {
  public static final Form<Boolean> BOOLEAN = Form.of(Codecs.BOOLEAN);
  public static final Form<Drift> DRIFT = Form.of(Codecs.DRIFT);
  public static final Form<Duration> DURATION = Form.of(Codecs.DURATION);
  public static final Form<Double> FACTOR = Form.of(Codecs.FACTOR);
  public static final Form<Duration> LENGTH = Form.of(Codecs.LENGTH);
  public static final Form<DurationRange> RANGE = Form.of(Codecs.RANGE);
  public static final Form<Rate> RATE = Form.of(Codecs.RATE);
  public static final Form<Long> SEED = Form.of(Codecs.SEED);
  public static final Form<Share> SHARE = Form.of(Codecs.SHARE);
  public static final Form<Duration> SHIFT = Form.of(Codecs.SHIFT);
  public static final Form<String> TEXT = Form.of(Codecs.TEXT);
  public static final Form<Boolean> TRUE = Form.of(Codecs.TRUE);

  private final Codecs codecs;

  public Forms(Path folder, Roster roster) {
    this(new Codecs(folder, roster));
  }

  Forms(Codecs codecs) {
    this.codecs = codecs;
  }

  public Codecs codecs() {
    return codecs;
  }

  public Forms with(Roster others) {
    return new Forms(codecs.with(others));
  }

  public Roster roster() {
    return codecs.roster();
  }

  public <R extends Record> RecordForm<R> record(Class<R> type) {
    return new RecordForm<>(codecs.record(type));
  }

  public <R extends Record> RecordForm<R> record(R defaults) {
    return new RecordForm<>(codecs.record(defaults));
  }

  public Form<NodeId> client() {
    return Form.of(codecs.client());
  }

  public Form<Distribution> distribution() {
    return Form.of(codecs.distribution());
  }

  public Form<String> group() {
    return Form.of(codecs.group());
  }

  public Form<NodeId> node() {
    return Form.of(codecs.node());
  }

  public Form<List<NodeId>> nodeRange() {
    return Form.of(codecs.nodeRange());
  }

  public Form<List<NodeId>> nodes() {
    return Form.of(codecs.nodes());
  }

  public Form<NodeId> server() {
    return Form.of(codecs.server());
  }

  public Form<List<NodeId>> serverRange() {
    return Form.of(codecs.serverRange());
  }

  public Form<List<NodeId>> servers() {
    return Form.of(codecs.servers());
  }

  public static Form<Capacity> capacity(int least, int most) {
    return Form.of(Codecs.capacity(least, most));
  }

  public static Form<Integer> count(int least, int most) {
    return Form.of(Codecs.count(least, most));
  }

  public static Form<Long> whole(long least, long most) {
    return Form.of(Codecs.whole(least, most));
  }

  public static <T> Form<List<T>> list(Form<T> item, String what) {
    return Form.of(Codecs.list(item, what));
  }

  public static <T> Form<List<T>> listOrNone(Form<T> item, String what) {
    return Form.of(Codecs.listOrNone(item, what));
  }

  public static Form<String> pattern(String what, String pattern) {
    return Form.of(Codecs.pattern(what, pattern));
  }

  public static <T> Form<T> text(
      String what, String pattern, Function<String, T> parse, Function<T, String> print) {
    return Form.of(Codecs.text(what, pattern, parse, print));
  }
}
