package dev.faultline.output.support;

import dev.faultline.values.SeedParser;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses the value of {@code --seed}. */
public final class SeedConverter implements ITypeConverter<Long> {
  @Override
  public Long convert(String text) {
    try {
      return SeedParser.parse(text);
    } catch (NumberFormatException e) {
      throw new TypeConversionException("expected a whole number of 64 bits, got '" + text + "'");
    }
  }
}
