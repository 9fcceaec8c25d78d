package dev.faultline.reports.story;

import java.util.Optional;

/** Explains the violations of a family for which the general explanations would mislead. */
public interface FamilyExplainer {

  /** Returns the explanation of a run, or empty to leave it to {@link ExplanationBuilder}. */
  Optional<Story> explain(Account account);
}
