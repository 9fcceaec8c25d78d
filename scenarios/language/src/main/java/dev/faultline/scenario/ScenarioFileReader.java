package dev.faultline.scenario;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.TextFileDecoder;
import dev.faultline.schedule.Schedule;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Reads the text of a scenario file: at most 1 MiB, or 32 MiB if it is a recording or has a
 * schedule.
 */
public final class ScenarioFileReader {
  public static final int MAX_BYTES = 1 << 20;
  private static final int MAX_RECORDING_BYTES = 32 << 20;
  private static final int HEAD = 1 << 14;
  private static final Pattern RECORDED = Pattern.compile("(?m)^recorded:");

  private static final Pattern SCHEDULE = Pattern.compile("(?m)^" + Schedule.KEY + ":");

  private ScenarioFileReader() {}

  public static String read(Path file) {
    Place place = Place.whole(file.toString());
    if (Files.isDirectory(file)) {
      throw new InputException(place, "expected a scenario file, got a directory");
    }
    try (InputStream stream = Files.newInputStream(file)) {
      byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        bytes = rest(place, bytes, stream);
      }
      return decode(file, bytes);
    } catch (NoSuchFileException e) {
      throw new InputException(place, "there is no such file");
    } catch (AccessDeniedException e) {
      throw new InputException(place, "the file cannot be read: access denied");
    } catch (IOException e) {
      throw new InputException(place, "the file cannot be read: " + e.getMessage());
    }
  }

  private static byte[] rest(Place place, byte[] begin, InputStream stream) throws IOException {
    String head = new String(begin, 0, HEAD, StandardCharsets.UTF_8);
    boolean isRecording = RECORDED.matcher(head).find();
    if (!isRecording && !SCHEDULE.matcher(new String(begin, StandardCharsets.UTF_8)).find()) {
      throw tooLong(place, "a scenario must be at most 1 MiB");
    }
    byte[] rest = stream.readNBytes(MAX_RECORDING_BYTES - begin.length + 1);
    if (begin.length + rest.length > MAX_RECORDING_BYTES) {
      throw tooLong(
          place,
          (isRecording ? "a recording" : "a scenario with a schedule") + " must be at most 32 MiB");
    }
    return ByteBuffer.allocate(begin.length + rest.length).put(begin).put(rest).array();
  }

  private static InputException tooLong(Place place, String limit) {
    return new InputException(place, "the file is too long: " + limit);
  }

  private static String decode(Path file, byte[] bytes) {
    String text = TextFileDecoder.decode(bytes);
    int damage = text.indexOf(TextFileDecoder.UNDECODABLE);
    if (damage >= 0) {
      throw new InputException(
          place(file, text, damage),
          "not a text file: it is not UTF-8 from here on; save it as UTF-8");
    }
    for (int i = 0; i < text.length(); i++) {
      if (isControl(text.charAt(i))) {
        throw new InputException(
            place(file, text, i),
            String.format(
                Locale.ROOT, "not a text file: it has the character U+%04X", (int) text.charAt(i)));
      }
    }
    return text;
  }

  private static boolean isControl(char c) {
    return c < ' ' ? c != '\n' && c != '\r' && c != '\t' : c >= 0x7F && c < 0xA0 && c != 0x85;
  }

  private static Place place(Path file, String text, int index) {
    int line = 1 + (int) text.substring(0, index).chars().filter(c -> c == '\n').count();
    int column = index - (text.lastIndexOf('\n', index - 1) + 1) + 1;
    return new Place(file.toString(), line, column);
  }
}
