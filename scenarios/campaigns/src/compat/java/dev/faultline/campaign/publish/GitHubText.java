package dev.faultline.campaign.publish;

/**
 * @deprecated Use {@link GitHubActionsFormatter}.
 */
@Deprecated
public final class GitHubText extends GitHubActionsFormatter {
  private GitHubText() {}
}
