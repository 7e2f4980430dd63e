using System.Xml;
using System.Xml.Linq;

namespace Ha.Web.Security;

/// <summary>The files of the keys that protect cookies.</summary>
internal static class SessionKeys
{
    /// <summary>One unreadable key would fail every page. Without it, ASP.NET creates a new one.</summary>
    public static void SetDamagedAside(string folder, TextWriter errors)
    {
        foreach (var path in Directory.GetFiles(folder, "key-*.xml"))
        {
            try
            {
                _ = XElement.Parse(File.ReadAllText(path));
            }
            catch (XmlException)
            {
                File.Move(path, $"{path}.damaged", overwrite: true);
                errors.WriteLine($"ha-web: {path} is damaged, so users must sign in again after a failover; copy it "
                    + "from another node");
            }
        }
    }
}
