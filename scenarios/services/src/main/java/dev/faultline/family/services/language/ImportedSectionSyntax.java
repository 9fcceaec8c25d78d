package dev.faultline.family.services.language;

import dev.faultline.protocols.services.config.ImportedSection;
import dev.faultline.scenario.LanguageExtensions;
import dev.faultline.scenario.ScenarioLanguagePlugin;

/** The section that {@code faultline import} writes. */
public final class ImportedSectionSyntax implements ScenarioLanguagePlugin {
  @Override
  public LanguageExtensions extend(LanguageExtensions language) {
    return language.withSection(ImportedSection.KEY, ImportedSection.class);
  }
}
