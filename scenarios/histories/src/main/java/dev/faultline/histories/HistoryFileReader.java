package dev.faultline.histories;

import static java.util.Objects.requireNonNull;

import dev.faultline.histories.syntax.CharacterSource;
import dev.faultline.histories.syntax.EdnEntryReader;
import dev.faultline.histories.syntax.HistoryInputLimits;
import dev.faultline.histories.syntax.JepsenTextLogReader;
import dev.faultline.histories.syntax.JsonEntryReader;
import dev.faultline.histories.syntax.MalformedLineException;
import dev.faultline.histories.syntax.ParsedValueHelpers;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** Reads a file in its format, and reports every problem with the file's name. */
final class HistoryFileReader {
  private HistoryFileReader() {}

  static RecordedHistory read(Path file, ModelNameResolver model, HistoryReaderOptions options) {
    String source = file.toString();
    try (InputStream bytes = Files.newInputStream(file);
        CharacterSource text = new CharacterSource(bytes)) {
      return read(source, text, model, options);
    } catch (IOException e) {
      throw new HistoryInputException(source, 0, describe(e), e);
    } catch (UncheckedIOException e) {
      throw new HistoryInputException(source, 0, describe(requireNonNull(e.getCause())), e);
    } catch (IllegalArgumentException e) {
      long line = e instanceof MalformedLineException located ? located.line() : 0;
      throw new HistoryInputException(source, line, String.valueOf(e.getMessage()), e);
    } catch (OutOfMemoryError e) {
      // One allocation can outgrow a small heap between two measurements.
      throw new HistoryInputException(source, 0, HistoryInputLimits.heapTooSmall(), e);
    }
  }

  private static RecordedHistory read(
      String source, CharacterSource text, ModelNameResolver model, HistoryReaderOptions given) {
    String start = text.preview();
    ParsedValueHelpers.require(!start.isEmpty(), "expected a history, but the file is empty");
    HistoryReaderOptions options = given.copy();
    if (options.format == null) {
      HistoryBuilder.atLine(text.line(), () -> options.format = HistoryFormat.detect(start));
    }
    HistoryFormat format = requireNonNull(options.format);
    HistoryBuilder builder =
        format == HistoryFormat.FAULTLINE
            ? new RunHistoryBuilder(model, options)
            : new JepsenHistoryBuilder(model, options);
    switch (format) {
      case FAULTLINE, JEPSEN_JSON -> JsonEntryReader.read(text, builder);
      case JEPSEN_EDN -> new EdnEntryReader().read(text, builder);
      case JEPSEN_TEXT, ETCD_LOG -> JepsenTextLogReader.read(text, builder);
    }
    return builder.build(source);
  }

  private static String describe(IOException problem) {
    return switch (problem) {
      case NoSuchFileException missing -> "there is no such file";
      case AccessDeniedException denied -> "permission denied";
      case EOFException truncated -> "the gzip file is truncated";
      default -> "cannot read the file: " + problem.getMessage();
    };
  }
}
