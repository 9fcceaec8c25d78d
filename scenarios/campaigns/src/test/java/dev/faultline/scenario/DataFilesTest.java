package dev.faultline.scenario;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.faultline.random.Distribution;
import dev.faultline.scenario.file.ScenarioLoader;
import dev.faultline.values.Durations;
import dev.faultline.workload.Arrivals;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tables and logs as tools write them. In the tables below, {@code ~} ends a line. */
class DataFilesTest {
  private static final Protocols PROTOCOLS = Protocols.installed();
  private static final String K6 =
      """
      metric_name,timestamp,metric_value,status,url
      vus,1772366400,4.000000,,
      http_reqs,1772366401,1.000000,200,http://a/cart
      http_req_duration,1772366401,12.500000,200,http://a/cart
      http_req_waiting,1772366401,11.000000,200,http://a/cart
      http_reqs,1772366403,1.000000,503,http://a/
      http_req_duration,1772366403,3.000000,503,http://a/
      http_req_waiting,1772366403,2.000000,503,http://a/
      """;
  private static final String JMETER =
      """
      timeStamp,elapsed,label,responseCode,failureMessage,Latency
      1772366400250,20,"cart, full",500,"expected ""a""
      but got; b",7
      1772366400000,400,home,200,,9
      """;
  private static final String HEY =
      """
      response-time,DNS+dialup,DNS,Request-write,Response-delay,Response-read,status-code,offset
      0.0200,0.0000,0.0000,0.0000,0.0190,0.0001,200,0.1500
      0.3000,0.0000,0.0000,0.0000,0.2990,0.0001,200,0.0010
      """;
  private static final String ACCESS_LOG =
      """
      10.0.0.1 - - [01/Mar/2026:13:00:03 +0100] "GET /api/a HTTP/1.1" 200 5 "-" "A (X11; \\"b\\", c)" rt=0.012 7
      10.0.0.2 - jo ann [01/Mar/2026:12:00:01 +0000] "POST /api/b HTTP/1.1" 502 0 "-" "curl" rt=1.500 9
      10.0.0.3 - - [01/Mar/2026:12:00:05 +0000] "GET /health HTTP/1.1" 200 2 "-" "probe" rt=0.001 8
      """;

  @TempDir private Path folder;
  private final List<String> remarks = new ArrayList<>();
  private final ScenarioLoader loader = new ScenarioLoader(PROTOCOLS, remarks::add);

  private void write(String text) throws IOException {
    Files.writeString(folder.resolve("data.csv"), text.replace('~', '\n'));
  }

  private Scenario load(String section, @Nullable String options) throws IOException {
    String file = "{ file: data.csv" + (options == null ? "" : ", " + options) + " }";
    String text = "system: { protocol: balancer }\n" + section.replace("FILE", file);
    return loader.load(Files.writeString(folder.resolve("s.yaml"), text), List.of());
  }

  private String arrivals(@Nullable String options) throws IOException {
    Arrivals arrivals =
        load("workload: { arrivals: FILE }", options)
            .workload()
            .orElseThrow()
            .arrivals()
            .orElseThrow();
    return words(((Arrivals.Times) arrivals).times());
  }

  private List<Duration> measured(@Nullable String options) throws IOException {
    Distribution latency =
        load("network: { latency: { empirical: FILE } }", options).network().latency();
    return ((Distribution.Empirical) latency).values();
  }

  private String durations(@Nullable String options) throws IOException {
    return words(measured(options));
  }

  private String roundTrips(@Nullable String options) throws IOException {
    return words(
        load("network: { regions: [eu, us], matrix: FILE }", options).network().matrix().stream()
            .map(trip -> trip.time())
            .toList());
  }

  private static String words(List<Duration> times) {
    return times.stream().map(Durations::format).collect(Collectors.joining(" "));
  }

  private String said() {
    return String.join("\n", remarks);
  }

  @Test
  void k6HasARowForEachMetric() throws IOException {
    write(K6);
    assertThat(arrivals(null)).isEqualTo("0s 2s");
    assertThat(remarks).singleElement().asString().contains("k6", "'timestamp' in s", "http_reqs");
    assertThat(durations("where: { status: '*' }")).isEqualTo("3ms 12.5ms");
    assertThat(durations("where: { status: 200 }")).isEqualTo("12.5ms");
    assertThat(durations("where: { metric_name: http_req_waiting }")).isEqualTo("11ms");
  }

  @Test
  void aWordAmongMeasurementsIsNoHeading() throws IOException {
    write("latency~timeout~12ms~timeout~9ms");
    assertThatThrownBy(() -> durations(null)).hasMessageContaining("line 2");
  }

  @Test
  void jmeterWritesInOrderOfCompletion() throws IOException {
    write(JMETER);
    assertThat(arrivals(null)).isEqualTo("0s 250ms");
    assertThat(durations(null)).isEqualTo("400ms");
    assertThat(durations("column: Latency, where: { responseCode: '*' }")).isEqualTo("7ms 9ms");
    assertThat(said()).contains("JMeter", "'timeStamp' in ms", "sorted", "'elapsed' in ms");
  }

  @Test
  void heyWritesSeconds() throws IOException {
    write(HEY);
    assertThat(arrivals(null)).isEqualTo("1ms 150ms");
    assertThat(durations(null)).isEqualTo("20ms 300ms");
  }

  @Test
  void nginxWritesMsecInSecondsAndATimeForEachAttempt() throws IOException {
    String line = "10.0.0.1 - - [01/Mar/2026:12:00:00 +0000] \"GET / HTTP/1.1\" 200 5 ";
    write(
        line
            + "urt=\"0.049\" msec=1772366400.001~"
            + line
            + "urt=\"0.001, 0.027\" msec=1772366400.251");

    assertThat(arrivals("column: msec")).isEqualTo("0s 250ms");
    assertThatThrownBy(() -> durations("column: urt, unit: s"))
        .hasMessageContainingAll("line 2", "use $request_time");
  }

  @Test
  void anAccessLogIsATable() throws IOException {
    write(ACCESS_LOG);
    assertThat(arrivals(null)).isEqualTo("0s 2s 4s");
    assertThat(arrivals("where: { path: /api/* }")).isEqualTo("0s 2s");
    assertThat(arrivals("where: { method: GET, status: [2*, 304] }")).isEqualTo("0s 2s");
    assertThat(said()).contains("warning: workload.arrivals: no row has '304' in column 'status'");
    assertThat(durations("unit: s")).isEqualTo("1ms 12ms");
    assertThat(durations("column: 11, unit: us, where: { status: '*' }")).isEqualTo("7us 8us 9us");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          timestamp,path~1772366401,/~1772366402.5,/a                   |           | 0s 1.5s      | 'timestamp' in s
          1772366401000000~1772366401000250                             |           | 0s 250us     | in us
          ts~1772366401000000000~1772366401000000007                    |           | 0s 7ns       | in ns
          time~2026-03-01T12:00:01+0000~2026-03-01T13:00:02+01          |           | 0s 1s        | as dates
          time~2026-03-01 12:00:01 UTC~2026-03-01 12:00:02,5            |           | 0s 1.5s      | as dates
          time~2026-03-01T12:00Z~2026/03/01 12:00:02.25                 |           | 0s 2.25s     | as dates
          time~28.02.2026 23:59:59~01.03.2026 00:00:01                  |           | 0s 2s        | as dates
          time~3/1/2026 11:59:59 AM~3/1/2026 12:00:01 PM                |           | 0s 2s        | as dates
          date,time~2026-02-28,23:59:59~2026-03-01,00:00:01             |           | 0s 2s        | columns 'date' and 'time'
          time (ms);path~0;/~12,5;/cart                                 |           | 0s 12.5ms    | decimal commas
          time (ms),agent~0,Mozilla (X11; Linux)~5,curl                 |           | 0s 5ms       | 'time (ms)' in ms
          timeout_ms,arrival_ms~1000,0~1000,250                         |           | 0s 250ms     | 'arrival_ms'
          end_time_s,start_time_s~3,1~4,2                               |           | 1s 2s        | is read, not 'end_time_s'
          id,time (ms)~#1,0~# 2,20~#3,40~4,50                           |           | 0s 40ms 50ms | 1 line of titles or comments
          Load test~Exported,2026-03-01~~id,time (ms)~1,5~id,time (ms)~2,6 |        | 5ms 6ms      | 2 lines of titles
          path,time (ms)~#GET /slow,9000~/,5                            |           | 5ms          | 1 line of titles or comments
          time (ms),2nd_try~5,no                                        |           | 5ms          | 'time (ms)' in ms
          sep=;~id;startMs~1;5                                          |           | 5ms          | 'startMs' in ms
          "# t (s)"~1.5e+00~2.0e+00                                     |           | 1.5s 2s      | in s
          a,5~b,7                                                       | column: 2, unit: s | 5s 7s | column 2 in s
          time (ms)~5                                                   | unit: s   | 5s           | in s
          5ms                                                           | unit: s   | 5ms          | has no effect, because the column has no numbers without a unit
          """)
  void arrivalsAreRead(String text, @Nullable String options, String times, String remark)
      throws IOException {
    write(text);
    assertThat(arrivals(options)).isEqualTo(times);
    assertThat(said()).contains(remark);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          latency (s)~5e-05~0.002                |                | 50us 2ms     | in s
          latency (ms)~1,230~2,5                 |                | 1.23ms 2.5ms | decimal commas
          id,latency_ms~1,"1,230.5"~2,80         |                | 80ms 1.2305s | in ms
          latency (ms)~"1,230"~80                | decimal: point | 80ms 1.23s   | in ms
          id;latency_ms~1;1.230~2;80             |                | 1.23ms 80ms  | '1.230' can mean 1.230 or 1230
          id;latency_ms~1;1.230~2;80,5           | decimal: comma | 80.5ms 1.23s | decimal commas
          Response time [microseconds]~800       |                | 800us        | in us
          """)
  void durationsAreRead(String text, @Nullable String options, String times, String remark)
      throws IOException {
    write(text);
    assertThat(durations(options)).isEqualTo(times);
    assertThat(said()).contains(remark);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          latency (ms)~1.5~#N/A~3           |                     | line 3: expected a duration with a unit such as 150ms, 2s or 1m, got '#N/A'
          latency (ms)~#VALUE!~3            |                     | line 2: expected a duration
          latency (ms)~N/A~3ms              |                     | line 2: expected a duration
          1ms~oops~3ms                      |                     | line 2: expected a duration
          id,latency (ticks)~1,5            |                     | in column 'latency (ticks)', got '5'; add the key 'unit' beside 'file'
          latency_min~5                     |                     | add the key 'unit' beside 'file'
          id,latency_ms~1,~2,5              |                     | line 2: expected a duration
          id,latency_ms~1,-5                |                     | got '-5'
          id,latency_ms~1,1,5               |                     | line 2: expected at most 2 cells, got 3
          id,latency_ms~1,5~Total,5         |                     | line 3: expected a row for each request
          latency_ms,text~5,a~6,"b~7,c      |                     | line 3: a quote is opened and never closed
          latency_ms,text~5,"a~6,b~7,"c"    |                     | line 2: expected a row of CSV
          latency (ms)~1.5~2,5              |                     | line 3: expected numbers with points or with commas
          id,size~1,5                       |                     | add the key 'column' beside 'file', with 'id' or 'size'
          id,latency_ms~1,5                 | column: latncy_ms   | empirical.column: expected a column ('id' or 'latency_ms'), got 'latncy_ms'; did you mean
          id,latency_ms~1,5                 | unit: sec           | empirical.unit: expected ns, us, ms, s, m or h
          op,latency_ms~read,5              | where: { op: raed } | no row has 'raed' in column 'op'; did you mean 'read'?
          {"latency": 5}                    |                     | got JSON or XML
          """)
  void durationsAreRefused(String text, @Nullable String options, String message)
      throws IOException {
    write(text);
    assertThatThrownBy(() -> durations(options))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
    assertThat(remarks).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          time~1/2/2026 23:59:59~2/2/2026 00:00:01 | line 3: the time between the dates
          time~23:59:59~00:00:01                   | may pass midnight
          time~1.77237E+12                         | a timestamp that was rounded
          time~1772366401~1772366401000            | line 3: expected a time
          time_s~1772366401~0                      | line 3: expected a time within 1000h
          time~2026-02-30T12:00:00Z                | line 2: expected a time
          timeout_ms,id~5,1                        | add the key 'column' beside 'file'
          """)
  void arrivalsAreRefused(String text, String message) throws IOException {
    write(text);
    assertThatThrownBy(() -> arrivals(null))
        .isInstanceOf(ScenarioException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rtt (seconds),eu,us~eu,,0.08~us,8e-2,        |                | 80ms 80ms | in s
          rtt (μs),eu,us~eu,,800~us,,                  |                | 800us     | in us
          Round trips in seconds~,eu,us~eu,,0.08       |                | 80ms      | in s
          US and EU~,eu,us~eu,,80                      |                | 80ms      | in ms (the default)
          AWS regions (US)~,eu,us~eu,,80               |                | 80ms      | in ms (the default)
          Measured in us-east-1~,eu,us~eu,,80          |                | 80ms      | in ms (the default)
          Median over 60 seconds~,eu,us~eu,,80         |                | 80ms      | in ms (the default)
          RTT (min),eu,us~eu,,80                       |                | 80ms      | 'min' in the top left cell is not a known unit
          rtt (ticks),eu,us~eu,,80                     |                | 80ms      | 'ticks' in the top left cell is not a known unit
          rtt (ticks),eu,us~eu,,80                     | unit: us       | 80us      | in us
          from,eu,x,us~y,1,2,3~us,80,4,                |                | 80ms      | 1 round trip
          ,from,eu,us~,eu,,80~,us,90,                  |                | 80ms 90ms | 2 round trips
          from,eu,us~eu,,80~usa,90,                    |                | 80ms      | there is no row for us
          from,eu,us~eu,,#N/A~us,80,                   |                | 80ms      | line 2 has #N/A between eu and us
          from\teu\tus~eu\t0\t1,230                    | decimal: point | 1.23s     | in ms
          """)
  void matricesAreRead(String text, @Nullable String options, String times, String remark)
      throws IOException {
    write(text);
    assertThat(roundTrips(options)).isEqualTo(times);
    assertThat(said()).contains(remark);
  }

  @Test
  void aCommaBeforeThreeDigitsIsAmbiguous() throws IOException {
    write("from\teu\tus~eu\t0\t1,230");
    assertThatThrownBy(() -> roundTrips(null))
        .hasMessageContaining("line 2: '1,230' can mean 1.230 or 1230");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void aByteOrderMarkSelectsTheEncoding(String encoding) throws IOException {
    Files.writeString(
        folder.resolve("data.csv"),
        "\uFEFFRégion (µs),eu,us\r\neu,,80\r\n",
        Charset.forName(encoding));

    assertThat(roundTrips(null)).isEqualTo("80us");
  }

  @Test
  void aFileInWindows1252LoadsUnlessItsUnitIsLost() throws IOException {
    Charset windows = Charset.forName("windows-1252");
    Files.writeString(folder.resolve("data.csv"), "Région (us),eu,us\r\neu,,80\r\n", windows);
    assertThat(roundTrips(null)).isEqualTo("80us");

    Files.writeString(folder.resolve("data.csv"), "Région (µs),eu,us\r\neu,,80\r\n", windows);
    assertThatThrownBy(() -> roundTrips(null))
        .hasMessageContaining("R?gion (?s)")
        .hasMessageContaining("save the file as UTF-8");
  }

  private void compress(String text, int times) throws IOException {
    try (OutputStream out =
        new GZIPOutputStream(Files.newOutputStream(folder.resolve("data.csv")))) {
      out.write(text.repeat(times).getBytes(UTF_8));
    }
  }

  @Test
  void theLimitOnSizeHoldsAfterDecompression() throws IOException {
    compress(K6, 1);
    assertThat(arrivals(null)).isEqualTo("0s 2s");
    compress("eu,1\n", 300_000);
    assertThatThrownBy(() -> roundTrips(null)).hasMessageContaining("at most 1 MiB of text");
  }

  @Test
  void aLargeFileOfDurationsBecomesQuantilesAndIsReportedOnce() throws IOException {
    write(
        IntStream.range(0, 100_000)
            .mapToObj(i -> i + ",/some/path\n")
            .collect(Collectors.joining("", "latency_us,path\n", "")));

    List<Duration> kept = measured(null);

    assertThat(kept).hasSize(50_000);
    assertThat(Durations.format(kept.get(49_500))).isEqualTo("99.001ms");
    assertThat(measured(null).getLast()).as("parsed once").isSameAs(kept.getLast());
    assertThat(remarks).singleElement().asString().contains("100000 durations", "50000 quantiles");
    assertThat(measured("unit: ns").getFirst()).isEqualTo(Duration.ofNanos(1));
  }
}
