package dev.faultline.family.programs.traffic;

import static dev.faultline.family.programs.traffic.FakeConnection.damage;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RedisDecodingTest {
  private final FakeConnection connection = new FakeConnection();

  private static String bulk(String value) {
    return "$" + value.length() + "\r\n" + value + "\r\n";
  }

  private static String command(String... words) {
    return "*"
        + words.length
        + "\r\n"
        + Stream.of(words).map(RedisDecodingTest::bulk).collect(Collectors.joining());
  }

  /** A slash stands for the end of a line. */
  private static String lines(String text) {
    return text.replace("/", "\r\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          +OK/                      | OK
          :-3/                      | -3
          $-1/                      | nil
          *-1/                      | nil
          _/                        | nil
          $0//                      | ""
          $4/a/b/                   | "a b"
          =6/txt:ab/                | ab
          *0/                       | []
          *3/:1/*2/$1/a/$-1/*0/     | [1, a, nil]
          %1/+a/~1/,1.5/            | [a, 1.5]
          -WRONGTYPE not a string/  | WRONGTYPE not a string
          """)
  void eachReplyBelongsToItsCommandWhereverItIsSplit(String reply, String shown) {
    (command("GET", "k1") + command("INCR", "k2"))
        .chars()
        .forEach(each -> connection.client(Character.toString(each)));
    lines(reply + ":7/").chars().forEach(each -> connection.server(Character.toString(each)));

    assertThat(connection.sentences()).containsExactly("GET k1 -> " + shown, "INCR k2 -> 7");
  }

  @Test
  void aPushIsNoReply() {
    connection.client(command("GET", "k1"));

    assertThat(connection.server(lines(">2/+invalidate/*1/$2/k9/:1/")))
        .isEqualTo("[invalidate, k9]; GET -> 1");
  }

  @Test
  void longAndBinaryArgumentsAreCut() {
    assertThat(connection.client(command("MSET", "a", "\0\1\2", "b", "x".repeat(2_000_000))))
        .isEqualTo("MSET a <3 bytes> b " + "x".repeat(100) + "…");
    assertThat(connection.client(command(("DEL" + " k".repeat(50)).split(" ", -1))))
        .isEqualTo("DEL" + " k".repeat(19) + " …");
  }

  @ParameterizedTest
  @CsvSource({"EXEC, *1/:1/, commits", "EXEC, *-1/, is discarded", "DISCARD, +OK/, is discarded"})
  void aQueuedCommandLearnsHowItsTransactionEnds(String end, String reply, String outcome) {
    connection.client(command("MULTI"), command("INCR", "k1"), command(end), command("GET", "k1"));
    connection.server(lines("+OK/+QUEUED/" + reply + "_/"));

    assertThat(connection.sentences())
        .startsWith("INCR k1 -> QUEUED; its transaction " + outcome + " at 0.000 s")
        .endsWith("GET k1 -> nil");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "AUTH hunter2",
        "hello 3 AUTH app hunter2",
        "CONFIG SET requirepass hunter2",
        "ACL SETUSER app >hunter2",
        "HSET user:1 password hunter2"
      })
  void aCommandThatMayHaveAPasswordShowsNoArgument(String words) {
    String request = command(words.split(" ", -1));

    assertThat(connection.client(request, request)).contains("***").doesNotContain("hunter2");
    assertThat(
            connection.server(lines("-ERR unknown command, with args hunter2/"), bulk("hunter2")))
        .contains("ERR ***")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"session:hunter2", "Bearer hunter2", "{\"token\":\"hunter2\"}"})
  void aTokenIsMaskedInCommandsAndReplies(String value) {
    assertThat(connection.client(command("GETSET", "k1", value)) + connection.server(bulk(value)))
        .contains("k1", "***")
        .doesNotContain("hunter2");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SETEX session:42 60 hunter2", "GET token:ann", "HSET u1 token hunter2"})
  void theValueOfAKeyThatNamesATokenIsMasked(String words) {
    assertThat(
            connection.client(command(words.split(" ", -1))) + connection.server(bulk("hunter2")))
        .doesNotContain("hunter2")
        .endsWith("-> ***");
  }

  @Test
  void execDoesNotShowTheReplyOfAMaskedCommand() {
    connection.client(command("MULTI"), command("HGET", "u1", "password"), command("EXEC"));

    assertThat(connection.server(lines("+OK/+QUEUED/"), command("hunter2")))
        .endsWith("EXEC -> ***");
  }

  @ParameterizedTest
  @CsvSource({
    "EXEC, *2/:1/-WRONGTYPE x/, true",
    "EXEC, *1/-NOSCRIPT x/, true",
    "EVALSHA, -BUSY x/, true",
    "EVALSHA, -NOSCRIPT x/, false"
  })
  void anErrorIsAFailureUnlessDriversExpectIt(String name, String reply, boolean hasFailed) {
    connection.client(command(name));
    connection.server(lines(reply));

    assertThat(connection.exchanges().getFirst().hasFailed()).isEqualTo(hasFailed);
  }

  @ParameterizedTest
  @ValueSource(strings = {":1/:0/:0/", "*2/:1/:5/*2/:0/:4/*2/:0/:3/", "*1/:1/*1/:2/*1/-ERR x/"})
  void aRefusalIsNoRepetitionOfASuccess(String replies) {
    connection.client(command("EVALSHA", "ab", "1", "k1").repeat(3));
    connection.server(lines(replies));

    assertThat(connection.exchanges().stream().map(Exchange::kind).distinct()).hasSize(2);
  }

  @Test
  void aReplyThatNamesAPasswordIsMasked() {
    connection.client(command("HGETALL", "user:1"));

    assertThat(connection.server(command("password", "hunter2"))).isEqualTo("HGETALL -> ***");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SUBSCRIBE a b", "MONITOR", "PSYNC ? -1", "client reply off"})
  void decodingEndsWhereRepliesNoLongerMatchCommands(String words) {
    connection.client(command(words.split(" ", -1)));

    assertThat(connection.server(lines("+OK/"))).startsWith("Data[socket=");
  }

  @Test
  void malformedBytesNeverThrow() {
    String replies = lines("*3/:1/$-1/%1/$1/a/!3/ERR/-ERR x/");
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 2_000; i++) {
      FakeConnection damaged = new FakeConnection();
      String shown =
          damaged.client(command("GET", "k1"), damage(command("SET", "k", "v"), random))
              + damaged.server(damage(replies, random));

      assertThat(shown).doesNotContainPattern("[\\p{Cc}&&[^\t]]");
    }
  }
}
