# Reduces the bill of materials of the whole build to the jars of one package. Each key of $corrections is a prefix of
# GROUP:ARTIFACT, for the jars whose pom.xml does not name the licences of all that they contain.
def jar: "\(.name)-\(.version)\((.purl | capture("classifier=(?<c>[^&]+)") | "-" + .c) // "").jar";

# In a pom.xml, several licences are a choice.
def declared:
  [.licenses[]? | .expression // .license.id] as $ids
  | if $ids == [] or ($ids | any(. == null))
    then error("\(.group):\(.name) has no SPDX licence; add it to packaging/legal/corrections.json")
    else $ids | join(" OR ") end;

def corrected:
  "\(.group):\(.name)" as $name
  | ([$corrections[0] | to_entries[] | select(.key as $key | $name | startswith($key)).value] | add) as $correction
  | .licenses = [{expression: ($correction.licence // declared)}]
  | .copyright = ($correction.copyright // .publisher // "The authors of \($name)")
  | .properties = [{name: "troupe:file", value: jar}, ($correction.comment | values | {name: "troupe:comment", value: .})];

def runtime:
  select($runtime != "")
  | {type: "platform", "bom-ref": "openjdk", name: "OpenJDK", version: $runtime, copyright: "Oracle and others",
     licenses: [{expression: "GPL-2.0-only WITH Classpath-exception-2.0"}],
     properties: [{name: "troupe:file", value: "runtime/*"},
                  {name: "troupe:comment", value: "The text of the exception and the notices of its parts are in runtime/legal."}]};

$ARGS.positional as $jars
| ($jars - [.components[] | jar]) as $unknown
| if $unknown != [] then error("Maven does not know \($unknown | join(", "))") else . end
| .components = [(.components[] | select(jar | IN($jars[])) | corrected), runtime]
| [.metadata.component, .components[] | ."bom-ref"] as $kept
| .dependencies |= map(select(.ref | IN($kept[])) | .dependsOn |= map(select(IN($kept[]))))
| del(.serialNumber)
