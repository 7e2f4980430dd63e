using Ha.Core.Policy.Rules;
using static Ha.Core.Primitives.FileFindings;

namespace Ha.Core.Configuration.Reading;

/// <summary>Checks rules: one form each, and values that can be compared.</summary>
internal static class RuleChecks
{
    public static void Run(string at, ConfiguredRule rule, DocumentFindings findings)
    {
        string?[] all =
        [
            rule.All.IsEmpty ? null : "all", rule.Any.IsEmpty ? null : "any",
            rule.Attribute is null && rule.Comparison is null && rule.Value is null && rule.ValueKind is null
                ? null : "attribute",
            rule.From is null && rule.To is null ? null : "from and to", rule.Calendar is null ? null : "calendar",
        ];
        var forms = all.OfType<string>().ToList();
        if (forms.Count != 1)
        {
            findings.Missing(at, forms.Count == 0 ? "the rule is empty"
                : $"the rule has more than one kind of condition: {string.Join(", ", forms)}",
                "use one of `all`, `any`, `attribute`, `from`/`to` or `calendar`, and combine conditions with `all` "
                    + "or `any`");
        }

        for (var i = 0; i < rule.All.Length; i++) Run(Pointer.To(at + "/all", i), rule.All[i], findings);
        for (var i = 0; i < rule.Any.Length; i++) Run(Pointer.To(at + "/any", i), rule.Any[i], findings);
        if (forms.Contains("attribute")) Attribute(at, rule, findings);
        if (rule is { From: { } from, To: { } to } && from > to)
            findings.Error(at + "/to", "the time range ends before it starts", "swap `from` and `to`");
        if (rule.Calendar is { } calendar) Calendar(at + "/calendar", calendar, findings);
    }

    private static void Attribute(string at, ConfiguredRule rule, DocumentFindings findings)
    {
        if (rule.Attribute is null)
        {
            findings.Missing(at, "the comparison has no attribute", "add `\"attribute\"`");
            return;
        }

        var isPresence = rule.Comparison is Comparison.Defined or Comparison.NotDefined;
        if (isPresence && rule.Value is not null)
            findings.Error(at + "/value", "`defined` and `notDefined` take no value", "remove `value`");
        if (!isPresence && rule.Value is null)
            findings.Missing(at, $"attribute {Quote(rule.Attribute)} has no value to compare with",
                "add `\"value\"`, or set `\"comparison\": \"defined\"`");
        if (rule.Value is { } value && rule.ValueKind is ValueKind.Integer or ValueKind.Number
            && !decimal.TryParse(rule.Value, NumberStyles.Number, CultureInfo.InvariantCulture, out _))
            findings.Error(at + "/value", $"{Quote(value)} is not a number",
                "use a number, or set `\"valueKind\": \"text\"`");
    }

    private static void Calendar(string at, ConfiguredCalendar calendar, DocumentFindings findings)
    {
        var any = false;
        foreach (var (part, text) in ConstraintCompiler.Parts(calendar))
        {
            any = true;
            if (ConstraintCompiler.Range(part, text) is not { } range) continue;
            var here = Pointer.To(at, System.Text.Json.JsonNamingPolicy.CamelCase.ConvertName(part.ToString()));
            var (min, max) = Bounds(part);
            if (range.From < min || range.From > max || range.To < min || range.To > max)
                findings.Error(here, $"\"{text}\" is not between {min} and {max}",
                    $"use a range such as `\"{min}-{max}\"`");
            else if (range.To < range.From)
                findings.Error(here, $"range \"{text}\" ends before it starts",
                    "put the smaller number first, or combine two ranges with `any`");
        }

        if (!any) findings.Missing(at, "the calendar is empty", "add a field such as `\"weekDays\": \"1-5\"`");
    }

    private static (int Min, int Max) Bounds(CalendarPart part) => part switch
    {
        CalendarPart.Seconds or CalendarPart.Minutes => (0, 59),
        CalendarPart.Hours => (0, 23),
        CalendarPart.MonthDays => (1, 31),
        CalendarPart.WeekDays => (1, 7),
        CalendarPart.YearDays => (1, 366),
        CalendarPart.Months => (1, 12),
        CalendarPart.Weeks => (1, 53),
        CalendarPart.Years or CalendarPart.WeekYears => (1, 9999),
    };
}
