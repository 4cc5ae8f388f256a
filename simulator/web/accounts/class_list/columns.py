"""Recognises the columns of a class list by their titles."""

import re
import unicodedata

from simulator.rendering.spreadsheet import unguarded

TITLES = {
    "username": "username user login loginid loginname sisloginid netid userid accountname account uid userprincipalname upn "
    "benutzername benutzernamen nutzername nutzernamen anmeldename kennung benutzerkennung nutzerkennung "
    "identifiant nomdutilisateur nomutilisateur usuario nombredeusuario 用户名 账号 帐号 登录名",
    "number": "studentid studentnumber studentno matriculationnumber matrikelnummer matrikelnr matrnr numeroetudiant numerodetudiant "
    "noetudiant netudiant matricule matricula numerodematricula 学号 学工号 學號",
    "platform_id": "orgdefinedid sisuserid idnumber idnummer numerodidentification numerodeid",
    "email": "email mail emailaddress mailaddress emailid emailadresse mailadresse courriel adressedecourriel adressecourriel "
    "adresseemail adressemail adresseelectronique mel correo correoelectronico direcciondecorreo direcciondecorreoelectronico "
    "enderecodeemail indirizzoemail 邮箱 电子邮件 电子邮箱 邮件 邮箱地址 邮件地址 电子邮件地址 電子郵件",
    "first_name": "firstname firstnames givenname givennames forename forenames first vorname vornamen prenom prenoms 名",
    "last_name": "lastname surname familyname last nachname familienname nomdefamille apellido apellidos primerapellido apellido1 "
    "apellidopaterno sobrenome cognome 姓 姓氏",
    "second_last_name": "segundoapellido apellido2 apellidomaterno",
    "name": "name names nom nome nombre nombres 名字",
    "full_name": "fullname student students studentname displayname participant sortablename vollstandigername vorundnachname "
    "teilnehmer teilnehmerin teilnehmende studentin nomcomplet prenomnom etudiant eleve nombrecompleto nombreyapellidos "
    "nombreapellidos alumno alumnoa estudiante firstnamelastname vornamenachname 姓名 全名 学生",
    "reversed_name": "namevorname nachnamevorname lastnamefirstname lastfirst nomprenom nometprenom apellidosynombre apellidosnombre "
    "apellidosynombres",
}
"""Titles by field, without accents, spaces or punctuation. "name" is whichever part of the name no other column holds."""

IDENTIFYING = frozenset({"username", "number", "platform_id", "email"})
COLUMNS_SEARCHED = 256
_MAX_TITLE_LENGTH = 80
_FIELDS = {title: field for field, titles in TITLES.items() for title in titles.split()}
_QUALIFIER = re.compile(
    r"\b(?:students?|participants?|learner|user|school|university|campus|uni|institutional|official|primary|legal|"
    r"what|is|please|enter|your|required|optional|s|of|the|des|der|studenten|studierenden|de|del|l|etudiant|alumno|estudiante|"
    r"institucional|universitaire)\b|^学生|^学校|必填"
)
_SECOND_CHOICE = re.compile(r"\b(?:preferred|personal|private|privat)\b")
_ANOTHER_PERSON = re.compile(
    "advis[eo]r|supervisor|teacher|instructor|tutor|mentor|parent|guardian|manager|emergency|professor|"
    "betreu|dozent|lehrer|eltern|enseignant|tuteur|responsable|profesor|padre|madre|导师|教师|老师|家长|辅导员"
)


def words_of(title: str) -> str:
    """A title in lower case, with single spaces between its words and without accents or punctuation."""
    spaced = re.sub("(?<=[a-z])(?=[A-Z])", " ", unguarded(title[:_MAX_TITLE_LENGTH]))
    letters = re.sub("[\u0300-\u036f]", "", unicodedata.normalize("NFKD", spaced)).casefold()
    return " ".join(re.findall(r"[^\W_]+", letters))


def about_another_person(title: str) -> bool:
    """Whether the column describes someone other than the student, such as an advisor or a parent."""
    return bool(_ANOTHER_PERSON.search(words_of(title)))


def columns_of(row: list[str]) -> dict[str, int]:
    """The position of each field in a header row. An exact title wins over a qualified one, and then the leftmost."""
    found = sorted((match[0], index, match[1]) for index, title in enumerate(row[:COLUMNS_SEARCHED]) if (match := _field(title)))
    columns: dict[str, int] = {}
    for _rank, index, field in found:
        columns.setdefault(field, index)
    return columns


def _field(title: str) -> tuple[int, str] | None:
    if not title or len(title) > _MAX_TITLE_LENGTH or "@" in title:
        return None
    words = words_of(title)
    if exact := _FIELDS.get(words.replace(" ", "")):
        return 0, exact
    if _ANOTHER_PERSON.search(words):
        return None
    bare = _QUALIFIER.sub("", words)
    for rank, spelling in enumerate((bare, _SECOND_CHOICE.sub("", bare)), 1):
        if field := _FIELDS.get(spelling.replace(" ", "")):
            return rank, field
    # The same title in two languages: "Vorname / First name", "邮箱 Email".
    parts = [words_of(part).replace(" ", "") for part in re.split(r"[/(（\n]|(?<=[\u4e00-\u9fff])(?=\s?[A-Za-z])", title, maxsplit=1)]
    first, second = (_FIELDS.get(part) for part in (parts[0], parts[-1]))
    if first and second and (first == second or "name" in (first, second)):
        return 1, second if first == "name" else first
    return None
