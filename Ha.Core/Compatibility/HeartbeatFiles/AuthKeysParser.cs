using Ha.Core.Protocol.Packets;

namespace Ha.Core.Compatibility.HeartbeatFiles;

/// <summary>
/// Reads authkeys (docs/reference/node-configuration.md). No finding quotes anything but key ids and known method
/// names: a mistyped line may hold the secret in any place.
/// </summary>
public static class AuthKeysParser
{
    private const int HighestId = 15;

    // Read or write permission for group or others. Heartbeat tolerates write permission, but a user who can write
    // the file can replace the key, so it is rejected here.
    private const int ForbiddenMode = 0b000_110_110;

    private const string KeyLine = "use `NUMBER METHOD SECRET`, for example `1 sha256` and a long random secret";

    /// <summary>Reads authkeys. Never throws; every error is a finding.</summary>
    /// <param name="text">Content, one character per byte.</param>
    /// <returns>The keys; null when an error makes them unusable.</returns>
    public static AuthenticationKeys? Parse(
        string file, string text, int unixMode, ICollection<ConfigurationFinding> findings)
    {
        var located = new FileFindings(file, findings);
        var draft = new Draft(located);
        if ((unixMode & ForbiddenMode) != 0)
        {
            var mode = Convert.ToString(unixMode & 0xFFF, 8).PadLeft(4, '0');
            located.Error(0, "", $"file mode {mode} lets users other than the owner read or write the keys",
                $"run `chmod 600 {file}`, and change the secret on every node if it may have been exposed");
        }

        var number = 0;
        foreach (var line in ConfigurationLines.Split(text))
        {
            number++;
            if (located.IsFull) break;
            var content = line.Trim(' ', '\t', '\r', '\f', '\v');
            if (content.Length == 0 || content[0] == '#') continue;
            if (!located.DetectLookalikeSpaces(number, content)) draft.Take(number, content);
            else draft.Take(number, content, ConfigurationLines.NormalizeSpaces(content).Trim());
        }

        return draft.Finish();
    }

    private sealed record KeyLineRead(int Line, AuthenticationKey Key);

    private sealed class Draft(FileFindings findings)
    {
        private readonly SortedDictionary<int, KeyLineRead> keys = [];
        private readonly HashSet<int> unusable = [];
        private int authLine;
        private int? activeId;

        /// <summary>Parses a line that may contain characters that only resemble spaces.</summary>
        /// <param name="meant">The line with those characters replaced by spaces; empty for a blank line.</param>
        public void Take(int line, string content, string meant)
        {
            if (meant.Length == 0) return;
            var errors = findings.Errors;
            Take(line, content);
            // The key is invalid, not missing.
            if (findings.Errors > errors && ReadId(meant.Split(' ')[0]) is { } id) unusable.Add(id);
        }

        public void Take(int line, string content)
        {
            if (content.Length > HaCfParser.MaxLineLength)
            {
                findings.Error(line, "", $"the line is longer than {HaCfParser.MaxLineLength} characters",
                    "use a shorter secret");
                return;
            }

            var words = content.Split([' ', '\t', '\r', '\f', '\v'], StringSplitOptions.RemoveEmptyEntries);
            if (content[0] == 'a')
                TakeAuth(line, words);
            else if (words[0].All(char.IsAsciiDigit))
                TakeKey(line, words);
            else
                findings.Error(line, "", "the line is neither `auth NUMBER` nor a key", KeyLine);
        }

        public AuthenticationKeys? Finish()
        {
            if (authLine == 0)
            {
                findings.Error(0, "auth", "the `auth` line, which selects the active key, is missing",
                    "start the file with `auth 1`, followed by the definition of key 1");
            }
            else if (activeId is { } active)
            {
                CheckActive(active);
            }

            if (findings.HasErrors || activeId is not { } id) return null;
            return new AuthenticationKeys(id, keys.Values.Select(k => k.Key));
        }

        private void TakeAuth(int line, string[] words)
        {
            if (words is not ["auth", var idText, ..])
            {
                findings.Error(line, "auth", "the line starts with `auth` but is not `auth NUMBER`",
                    "use `auth 1` to sign with key 1");
                authLine = authLine > 0 ? authLine : line;
                return;
            }

            if (activeId is not null)
            {
                findings.Error(line, "auth", $"the active key is already selected on line {authLine}",
                    "keep only one `auth` line");
                return;
            }

            authLine = line;
            activeId = ReadId(idText);
            if (activeId is null)
                findings.Error(line, "auth", $"the value is not a key number from 0 to {HighestId}",
                    "use `auth 1` to sign with key 1");
        }

        private void TakeKey(int line, string[] words)
        {
            if (ReadId(words[0]) is not { } id)
            {
                findings.Error(line, "", $"the key number is outside the range 0 to {HighestId}",
                    $"use a number from 1 to {HighestId}");
                return;
            }

            var directive = $"key {id}";
            if (ReadKey(line, directive, id, words) is not { } key)
            {
                unusable.Add(id);
                return;
            }

            if (keys.TryGetValue(id, out var before))
                findings.Warning(line, directive, $"this key overrides the one on line {before.Line}",
                    "give each key a unique number");
            if (KnownSecrets.Find(key.Secret.Span) is { } known)
                findings.Warning(line, directive, known.Problem, known.Advice);
            else if (words.Length > SecretTokens(key.Method) && words[SecretTokens(key.Method)][0] != '#')
                findings.Warning(line, directive,
                    "only the first word of the secret is used, and the rest of the line is ignored",
                    "use a secret without whitespace");
            keys[id] = new(line, key);
        }

        private AuthenticationKey? ReadKey(int line, string directive, int id, string[] words)
        {
            AuthenticationMethod? method = words.Length < 2 ? null : words[1] switch
            {
                "crc" => AuthenticationMethod.Crc,
                "md5" => AuthenticationMethod.Md5,
                "sha1" => AuthenticationMethod.Sha1,
                "sha256" => AuthenticationMethod.Sha256,
                _ => null,
            };
            if (method is not { } known)
            {
                findings.Error(line, directive,
                    words.Length < 2 ? "the method is missing"
                        : "the method must be sha256, sha1, md5 or crc (lowercase)", KeyLine);
                return null;
            }

            var secret = words.Length > 2 && !(known == AuthenticationMethod.Crc && words[2][0] == '#') ? words[2] : "";
            if (known == AuthenticationMethod.Crc && secret.Length > 0)
            {
                findings.Error(line, directive, "method crc takes no secret",
                    $"use `{id} sha256 SECRET`, or `{id} crc` without a secret");
                return null;
            }

            if (known != AuthenticationMethod.Crc && secret.Length == 0)
            {
                findings.Error(line, directive, $"method {words[1]} requires a secret",
                    $"use `{id} {words[1]} SECRET`, with the same secret on every node");
                return null;
            }

            if (secret.Any(c => c is < ' ' or '\u007F'))
            {
                findings.Error(line, directive, "the secret contains control characters",
                    "use only ASCII letters, digits and punctuation");
                return null;
            }

            return new AuthenticationKey(id, known, ByteText.Encode(secret));
        }

        private void CheckActive(int active)
        {
            if (!keys.TryGetValue(active, out var key))
            {
                if (!unusable.Contains(active))
                    findings.Error(authLine, "auth", $"key {active} is not defined in this file",
                        $"add `{active} sha256 SECRET`, or select an existing key");
                return;
            }

            if (key.Line < authLine)
            {
                findings.Error(authLine, "auth",
                    $"`auth` comes after key {active} (line {key.Line}), so Heartbeat would not find the key",
                    "move the `auth` line above all keys");
            }

            WarnOfWeakness(key);
            foreach (var other in keys.Values.Where(k => k.Key.Method < key.Key.Method))
            {
                findings.Warning(other.Line, $"key {other.Key.Id}",
                    $"{Name(other.Key.Method)} is weaker than active key {active} ({Name(key.Key.Method)}), so "
                    + (other.Key.Method == AuthenticationMethod.Crc ? "packets signed with this key are rejected"
                        : "packets signed with this key are accepted only until every node signs with a stronger one"),
                    "remove the line once no node signs with this key");
            }
        }

        private void WarnOfWeakness(KeyLineRead active)
        {
            var problem = active.Key.Method switch
            {
                AuthenticationMethod.Crc =>
                    "crc provides no authentication, so any host that can reach the port can control the cluster",
                AuthenticationMethod.Md5 => "md5 is weak and is supported only for existing clusters",
                AuthenticationMethod.Sha1 or AuthenticationMethod.Sha256 => null,
            };
            if (problem is null) return;
            // Suggest the strongest existing key, or else the next free id.
            var stronger = keys.Values.Where(one => one.Key.Method > AuthenticationMethod.Md5)
                .MaxBy(one => one.Key.Method)?.Key;
            var free = Enumerable.Range(1, 15).FirstOrDefault(number => !keys.ContainsKey(number));
            // Crc is never accepted alongside a key with a secret, so a rolling change is impossible.
            findings.Warning(active.Line, $"key {active.Key.Id}", problem, active.Key.Method == AuthenticationMethod.Crc
                ? (stronger is null ? $"add `{free} sha256 SECRET` (sha1 if any node runs Heartbeat) and " : "")
                    + $"set `auth {stronger?.Id ?? free}` on every node, then restart all agents at once "
                    + "(nodes that use crc cannot communicate with nodes that use a secret)"
                : "run `ha-agent key renew` to install a sha256 key on all nodes (if any node runs Heartbeat, change "
                    + "to sha1 manually: see authkeys in docs/reference/node-configuration.md)");
        }

        // The index of the word after the id, the method and the secret, if any.
        private static int SecretTokens(AuthenticationMethod method) => method == AuthenticationMethod.Crc ? 2 : 3;

        private static string Name(AuthenticationMethod method) => method.ToString().ToLowerInvariant();

        private static int? ReadId(string text) =>
            text.Length <= 9 && Unsigned.TryParse(text, out int id)
                && id <= HighestId ? id : null;
    }
}
