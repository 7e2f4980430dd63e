using Ha.Core.Catalog;
using Ha.Core.Configuration.Documents;
using Ha.Core.Configuration.Reading;
using Ha.Core.Contracts;

namespace Ha.Agent.Node.Control;

/// <summary>A command with its parsed configuration, or why it is rejected.</summary>
internal sealed record ReadCommand(
    OperatorCommand Command, ProposedConfiguration? Proposed = null, CommandRejection? Rejection = null)
{
    public static ReadCommand Of(OperatorCommand command, ClusterFacts facts, ConfigurationDocument? present)
    {
        if (command.Resolves is not { } choice)
        {
            var edit = command.Document is { } text ? ProposedConfiguration.ReadEdit(text, facts, present) : null;
            return new(command, edit, edit?.Refusal);
        }

        if (present is null || OpenConflicts.Resolve(present, choice) is not { } resolved)
        {
            return new(command, Rejection:
                new(RejectionCode.UnknownVersion, MergeMessages.MergeNothingToResolve(choice.Node).Text));
        }

        var proposed = ProposedConfiguration.Read(ConfigurationText.Write(resolved), facts, present);
        return new(command with
        {
            Document = proposed.Text, ExpectedVersion = $"{present.Version}",
            Reason = command.Reason is not "" ? command.Reason
                : MergeMessages.MergeResolved(choice.Name ?? "the conflicts", choice.Node).Text,
        }, proposed, proposed.Refusal);
    }
}
